/**
 * A fictional city for the twin to monitor and control (ADR 0051). Code generates its layout, SUMO simulates its
 * traffic, and small models simulate its air, meters and lamps. As with a real city, the twin sees only what devices
 * report.
 */
package org.chancery.demo.town;
