/** Credentials, signatures, dossiers and endorsements: the services and their configuration. */
package org.chancery.features.attestations;
