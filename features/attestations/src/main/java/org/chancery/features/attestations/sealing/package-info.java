/** Seals printed documents as PDF (PAdES) and OFD, and verifies a sealed PDF. */
package org.chancery.features.attestations.sealing;
