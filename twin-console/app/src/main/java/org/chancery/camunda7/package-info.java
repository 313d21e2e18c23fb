/** Converts Camunda 7 and Operaton projects into files that Chancery deploys. Start at {@link ProjectConverter}. */
package org.chancery.camunda7;
