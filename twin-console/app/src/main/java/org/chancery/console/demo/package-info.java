/** The parts of the console that exist only under the demo profile. */
package org.chancery.console.demo;
