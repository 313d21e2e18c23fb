/** The command that verifies a dossier. */
package org.chancery.features.attestations.cli;
