/** The city's commands. */
package org.chancery.features.city.cli;
