/** The city's public services. */
package org.chancery.features.city.models;
