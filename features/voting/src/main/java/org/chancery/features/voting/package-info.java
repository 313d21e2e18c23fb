/** Verifiable elections with secret ballots. Start at {@link org.chancery.features.voting.ElectionService}. */
package org.chancery.features.voting;
