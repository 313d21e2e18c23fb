/** Panels for the households behind a device, and their erasure. */
package org.chancery.features.city.console.households;
