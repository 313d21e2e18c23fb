/** What a witness knows about the city's events. */
package org.chancery.features.city.conformance;
