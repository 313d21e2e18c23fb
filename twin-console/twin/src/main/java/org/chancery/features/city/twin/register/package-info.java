/** Imports the register of companies, and the licences of granted cases, into the twin. */
package org.chancery.features.city.twin.register;
