/** The parts of the erasure screen with which a feature offers its own data subjects. */
package org.chancery.console.privacy;
