package org.chancery.features.attestations.engine;

import static org.chancery.engine.api.Permission.Check.NODE;

import java.util.List;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/**
 * Writes the rows of many wallets' requests in one record. Each request has an {@code attempt}, by which a repeated call
 * distinguishes its own row from a replay.
 */
public interface CredentialWriteService {

    /** Keeps a batch of the largest presentations below the size of a record. */
    int MAX_BATCH_SIZE = 32;

    /** @param entry the key hash of the document's entry */
    record Reservation(String attempt, String offer, String document, String entry) {}

    /** @param refusal an error code; empty if the credential has this place */
    record Place(String refusal, int list, int index) {}

    /** @param content encrypted */
    record NewPresentation(String attempt, String id, String person, String vct, String content) {}

    /** Gives each offer's credential a place in a status list. */
    @Permission(NODE)
    @Command(value = "credentials.reserve", onRetry = "reserve")
    List<Place> reserve(List<Reservation> reservations);

    /** Returns an error code for each presentation; empty if it is stored. */
    @Permission(NODE)
    @Command(value = "presentations.store", onRetry = "store")
    List<String> store(List<NewPresentation> presentations);
}
