/** What witnesses check about signatures and endorsements. */
package org.chancery.features.attestations.conformance;
