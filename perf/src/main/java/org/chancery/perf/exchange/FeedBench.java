package org.chancery.perf.exchange;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.EndpointService;
import org.chancery.features.exchange.OfferService;
import org.chancery.perf.Timing;
import org.chancery.rules.UnifiedSocialCreditCode;

/** Measures signed batches of invoices, from the check of the signature to the receipt, on the shipped tax audit's feed. */
final class FeedBench {

    private static final int BATCHES = 20;
    private static final int TARGET = 5_000;
    private static final String SENDER = "tax-bureau";
    private static final Actor ACCOUNT = new Actor("p-sender", Endpoint.DEPARTMENT, Set.of(), Set.of("peers-worker"));

    private final Engine engine;
    private final KeyPair key;

    FeedBench(Engine engine) throws GeneralSecurityException {
        this.engine = engine;
        key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        engine.service(AccountService.class)
                .provision(List.of(UserAccount.of(ACCOUNT, "sender", Map.of("und", "Sender"), "")));
        byte[] raw = Arrays.copyOfRange(key.getPublic().getEncoded(), 12, 44);
        Endpoint endpoint = Endpoint.named(SENDER)
                .callingAs("sender", "whpk_" + Base64.getEncoder().encodeToString(raw));
        engine.service(EndpointService.class).propose(administrator("p-first"), endpoint);
        engine.service(EndpointService.class).approve(administrator("p-second"), SENDER, endpoint.fingerprint());
    }

    /** Returns the targets that were missed. The cost depends on the number of groups, so it includes the worst case. */
    List<String> run() throws GeneralSecurityException {
        System.out.print("to warm up, ");
        measure(OfferService.MAX_ROWS / 10);
        double slowest = Math.min(measure(OfferService.MAX_ROWS / 10), measure(OfferService.MAX_ROWS));
        return slowest < TARGET ? List.of(TARGET + " feed rows/s") : List.of();
    }

    private double measure(int sellers) throws GeneralSecurityException {
        List<OfferService.Request> batches = new ArrayList<>();
        for (int batch = 0; batch < BATCHES; batch++) {
            long first = 10_000_000L + (long) batch * OfferService.MAX_ROWS;
            List<Map<String, Object>> rows = IntStream.range(0, OfferService.MAX_ROWS)
                    .mapToObj(i -> Map.<String, Object>of(
                            "invoiceNumber",
                            String.valueOf(first + i),
                            "seller",
                            creditCode(i % sellers),
                            "period",
                            "2026-10",
                            "voided",
                            0,
                            "lostContact",
                            0,
                            "amount",
                            BigDecimal.valueOf(ThreadLocalRandom.current().nextInt(1, 10_000_000), 2)))
                    .toList();
            batches.add(sign(JsonCodec.write(Map.of("values", Map.of("rows", rows)))));
        }
        long start = System.nanoTime();
        int accepted = batches.stream()
                .mapToInt(batch -> (Integer) engine.service(OfferService.class)
                        .call(ACCOUNT, "invoices", batch)
                        .values()
                        .get("rows"))
                .sum();
        double rate = accepted / Timing.secondsSince(start);
        System.out.printf("one sender, %d sellers in each batch: %.0f feed rows/s%n", sellers, rate);
        return rate;
    }

    private OfferService.Request sign(String body) throws GeneralSecurityException {
        String id = UUID.randomUUID().toString();
        String now = String.valueOf(Instant.now().getEpochSecond());
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(key.getPrivate());
        signer.update((id + "." + now + "." + body).getBytes(StandardCharsets.UTF_8));
        return new OfferService.Request(
                id, body, now, "v1a," + Base64.getEncoder().encodeToString(signer.sign()));
    }

    private static String creditCode(int serial) {
        return UnifiedSocialCreditCode.issue("91", "320100", 'M', serial).toString();
    }

    private static Actor administrator(String id) {
        return new Actor(id, "office", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    }
}
