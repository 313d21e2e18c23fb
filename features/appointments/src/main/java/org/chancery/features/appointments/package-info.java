/** Offices, and the visits that people book at them. Start at {@link AppointmentService}. */
package org.chancery.features.appointments;
