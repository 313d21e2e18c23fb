/** Writes and verifies ASiC-E containers. */
package org.chancery.features.attestations.dossier;
