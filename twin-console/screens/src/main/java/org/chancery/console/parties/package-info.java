/** Screens and API for inviting parties to a case and joining it. */
package org.chancery.console.parties;
