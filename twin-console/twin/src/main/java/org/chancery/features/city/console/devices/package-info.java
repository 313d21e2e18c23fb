/** Views of the city's devices: ingest status, faults and keys. */
package org.chancery.features.city.console.devices;
