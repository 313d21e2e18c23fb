/** Seals, time stamps and signatures. Knows nothing of cases. */
package org.chancery.features.attestations.pki;
