/** The city twin as a feature module: its wiring and settings. See the README. */
package org.chancery.features.city;
