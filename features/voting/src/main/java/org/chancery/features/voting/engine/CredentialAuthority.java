package org.chancery.features.voting.engine;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.registers.engine.RegisterReader;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.FixedRoll;
import org.chancery.features.voting.ElectionService.Terms;
import org.chancery.features.voting.belenios.VoterCredential;
import org.chancery.features.voting.engine.ElectionRepository.StoredElection;
import org.chancery.ledger.Sha256;

/**
 * Derives voters' credentials from their entries in the roll and one key for each election. No table links voters to
 * credentials, so erasing that key destroys the link.
 */
record CredentialAuthority(ModuleContext context) {

    /**
     * Returns the public credentials of the roll as it was at that time, sorted so that their order says nothing.
     *
     * @throws EngineException.NotPermitted if the roll is too large, or too small for its ballots to be counted
     */
    List<BigInteger> issueAll(StoredElection election, Instant at) {
        LocalDate day = LocalDate.ofInstant(at, context.config().zone());
        List<String> references = context.transactions().run(connection -> {
            RegisterReader reader = new RegisterReader(connection);
            Terms terms = election.terms();
            List<String> all = reader.listReferences(terms.roll(), day, at, context.keys());
            // A register that was not read to its end counts as too large.
            return terms.rollValues().isEmpty() || reader.exceedsReferences(terms.roll(), day, at)
                    ? all
                    : all.stream()
                            .filter(reader.matcher(terms.roll(), day, at, terms.rollValues()))
                            .toList();
        });
        int minimum = election.terms().minimumBallots();
        if (references.size() < minimum || references.size() > ElectionService.MAX_VOTERS) {
            throw new EngineException.NotPermitted("election.roll-size", Map.of());
        }
        byte[] key = BoardStore.translate(() -> context.keys().create(keyId(election)));
        return references.stream()
                .map(reference -> derive(election, key, reference).publicKey())
                .sorted()
                .toList();
    }

    /**
     * Like {@link #derive(StoredElection, List)}, for a clerk, who can tell from them who is on the roll. Each lookup is
     * logged first, so the log does not depend on what the clerk's command does next.
     *
     * @throws EngineException.NotPermitted if the roll's access policy refuses one of the lookups
     */
    List<VoterCredential> deriveFor(Actor clerk, StoredElection election, List<String> identifiers) {
        return context.shard().disclosures().disclose(session -> {
            List<DataRequest> lookups = context.transactions()
                    .run(connection -> new RegisterReader(connection)
                            .describeLookups(
                                    DataRequest.Reader.of(clerk),
                                    election.terms().roll(),
                                    identifiers,
                                    context.keys(),
                                    context.config().checks()));
            for (DataRequest lookup : lookups) {
                if (!session.request(lookup).isEmpty()) {
                    throw new EngineException.NotPermitted("election.paper-refused", Map.of());
                }
            }
            return derive(election, identifiers);
        });
    }

    /** Returns whether this person was on the roll when it was fixed. It also works after the link is destroyed. */
    boolean isListed(Terms terms, String identifier) {
        return terms.fixedRoll().stream()
                .map(FixedRoll::at)
                .anyMatch(at -> context.transactions().run(connection -> {
                    RegisterReader reader = new RegisterReader(connection);
                    LocalDate day = LocalDate.ofInstant(at, context.config().zone());
                    return reader
                            .locate(
                                    terms.roll(),
                                    List.of(identifier),
                                    context.keys(),
                                    context.config().checks())
                            .stream()
                            .anyMatch(reader.matcher(terms.roll(), day, at, terms.rollValues()));
                }));
    }

    /** Returns the identity numbers that were on the roll when it was fixed. */
    List<String> listIdentifiers(Terms terms) {
        Instant at = terms.fixedRoll().orElseThrow().at();
        LocalDate day = LocalDate.ofInstant(at, context.config().zone());
        return context.transactions().run(connection -> {
            RegisterReader reader = new RegisterReader(connection);
            return reader.listReferences(terms.roll(), day, at, context.keys()).stream()
                    .filter(reader.matcher(terms.roll(), day, at, terms.rollValues()))
                    .flatMap(reference -> reader.findKey(terms.roll(), reference, day, at).stream())
                    .toList();
        });
    }

    /** Returns the credentials that these people have if they are on the roll. */
    List<VoterCredential> derive(StoredElection election, List<String> identifiers) {
        byte[] key = BoardStore.translate(() -> context.keys().find(keyId(election)))
                .orElseThrow(() -> new EngineException.NotPermitted("election.not-open", Map.of()));
        return context
                .transactions()
                .run(connection -> new RegisterReader(connection)
                        .locate(
                                election.terms().roll(),
                                identifiers,
                                context.keys(),
                                context.config().checks()))
                .stream()
                .map(reference -> derive(election, key, reference))
                .toList();
    }

    /** Idempotent. A node that is down erases its copy of the key when it returns. */
    void destroyLink(StoredElection election) {
        BoardStore.translate(() -> context.keys().erase(keyId(election)));
    }

    private static VoterCredential derive(StoredElection election, byte[] key, String reference) {
        return VoterCredential.derive(election.id(), Sha256.hmac(key, reference));
    }

    private static String keyId(StoredElection election) {
        return "election:" + election.id();
    }
}
