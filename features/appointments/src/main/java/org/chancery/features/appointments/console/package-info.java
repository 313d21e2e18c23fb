/** The screens on which people book visits and staff see their day. */
package org.chancery.features.appointments.console;
