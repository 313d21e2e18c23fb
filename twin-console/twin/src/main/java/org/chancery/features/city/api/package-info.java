/** The engine services that the twin and the city's screens use. */
package org.chancery.features.city.api;
