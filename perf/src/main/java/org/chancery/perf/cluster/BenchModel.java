package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import org.chancery.engine.api.bundle.ServiceBundle;

/** A model that runs unchanged on Chancery and on Operaton, and the calls that complete one of its cases. */
enum BenchModel {

    /** Two parallel user tasks: three transactions and one task query. */
    PARALLEL("parallel.bpmn", "empty.form"),

    /** Twenty variables, a decision table, five claimed user tasks and an external task: 13 transactions. */
    PERMIT("permit.bpmn", "risk.dmn", "apply.form", "decide.form"),

    /** Like {@link #PARALLEL}, with personal data of two new people. Each gets a subject key. */
    PERSONAL("personal.bpmn", "people.form", "empty.form");

    static final String GROUP = "office";
    static final String TOPIC = "issue";

    private static final int PERMIT_TASKS = 5;

    /** The calls of one user to one engine. */
    interface Client {

        /** @return the case's id */
        String start(String process, long serial, Map<String, Object> variables);

        List<String> findTasks(String caseId);

        void claim(String task);

        void complete(String task, Map<String, Object> variables);

        /** Fetches, locks and completes the case's external task. */
        void work(String caseId);
    }

    private final List<String> files;

    BenchModel(String... files) {
        this.files = List.of(files);
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    ServiceBundle bundle() {
        Map<String, byte[]> resources = new HashMap<>();
        for (String name : files) {
            try (InputStream file = BenchModel.class.getResourceAsStream(name)) {
                resources.put(name, file.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new ServiceBundle(key(), resources, Map.of());
    }

    /** Starts a case and leaves it open. */
    String start(Client client, long serial) {
        Map<String, Object> variables = new HashMap<>();
        if (this == PERSONAL) {
            variables.putAll(Map.of("name", "Applicant " + serial, "agent", "Agent " + serial));
        }
        for (int i = 0; this == PERMIT && i < 8; i++) {
            variables.put("text" + i, "text " + i + " of case " + serial % 1_000_000);
            if (i < 6) {
                variables.put("number" + i, (int) ((serial * 31 + i) % 1_000));
                variables.put("flag" + i, (serial + i) % 2 == 0);
            }
        }
        return client.start(key(), serial, variables);
    }

    /** @param completionNanos receives the duration of each completion of a user task */
    void runCase(Client client, long serial, LongConsumer completionNanos) {
        String caseId = start(client, serial);
        if (this != PERMIT) {
            List<String> tasks = client.findTasks(caseId);
            complete(client, tasks.get(0), Map.of(), completionNanos);
            complete(client, tasks.get(1), Map.of(), completionNanos);
            return;
        }
        for (int step = 0; step < PERMIT_TASKS; step++) {
            String task = client.findTasks(caseId).getFirst();
            client.claim(task);
            complete(client, task, Map.of("approved", step % 2 == 0), completionNanos);
        }
        client.work(caseId);
    }

    private static void complete(Client client, String task, Map<String, Object> variables, LongConsumer nanos) {
        long start = System.nanoTime();
        client.complete(task, variables);
        nanos.accept(System.nanoTime() - start);
    }
}
