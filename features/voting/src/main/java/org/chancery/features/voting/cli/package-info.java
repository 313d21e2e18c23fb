/** The command that verifies an election offline. */
package org.chancery.features.voting.cli;
