package org.chancery.features.exchange.engine;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Set;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.features.exchange.Exchange;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.databind.JsonNode;

/** Adds outbound calls to a case's transaction. */
record CallQueue(CaseEventRecorder events, SubjectKeyStore keys, Instant now) {

    private static final int RANDOM_BYTES = 16;

    /** @param subjects the people whose keys encrypt the request and the response */
    void add(ExchangeRepository.Call call, String endpoint, String operation, JsonNode request, Set<String> subjects) {
        String id = ExchangeRepository.idPrefix(LocalDate.ofInstant(now, ZoneOffset.UTC)) + random();
        String salt = random();
        Exchange exchange = new Exchange(
                id,
                Exchange.Direction.OUTBOUND,
                operation,
                Exchange.State.WAITING,
                now.toEpochMilli(),
                ExchangeContent.commit(salt, request),
                "");
        String content = new ExchangeContent(salt, request, null).encrypt(keys, id, subjects);
        new ExchangeRepository(events.connection(), endpoint)
                .insert(new ExchangeRepository.Row(exchange, "", JsonCodec.write(call), content), call.caseNumber());
        events.add(ExchangeReceipts.describe(events.newTransition(ExchangeReceipts.REQUESTED), endpoint, exchange));
    }

    private static String random() {
        return HexFormat.of().formatHex(AesGcm.randomBytes(RANDOM_BYTES));
    }
}
