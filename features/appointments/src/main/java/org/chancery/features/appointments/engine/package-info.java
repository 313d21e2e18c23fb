/** Deploys offices, counts their slots and stores visits. */
package org.chancery.features.appointments.engine;
