/** The registry of the city's devices and their keys (ADR 0050). */
package org.chancery.features.city.engine.device;
