package org.chancery.perf.notifications;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.EmbeddedApplication;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.ParallelTasks;
import org.chancery.perf.Timing;
import org.chancery.perf.gate.RegistrationWorkload;

/**
 * {@code ./chancery bench notices [BURST [MILLIS]]}: runs the whole application in this process, with a mail server
 * that takes MILLIS per message. Business registrations are submitted one at a time, then at full speed. Measures the
 * time from each submission's return until the engine lists its notification, and until the server accepts its email.
 */
public final class NotificationBench {

    private static final int APPLICANTS = 8;
    private static final int SEQUENTIAL_RUNS = 10;
    private static final long TIMEOUT_SECONDS = 600;
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));
    private static final Pattern MESSAGE_ID = Pattern.compile("(?mi)^Message-ID: <(.+)\\.1@");
    private static final Pattern CODE = Pattern.compile("\\d{8}");

    private record Submission(String number, long nanos) {}

    private final Map<String, CompletableFuture<Long>> mailed = new ConcurrentHashMap<>();
    private final BlockingQueue<String> codes = new LinkedBlockingQueue<>();
    private final AtomicLong serial = new AtomicLong();
    private NotificationService notifications;
    private RegistrationWorkload load;

    private NotificationBench() {}

    public static void run(int burst, int mailMillis) throws Exception {
        Path directory = Files.createTempDirectory("chancery-bench-notices");
        System.out.println(MachineInfo.describe(directory));
        NotificationBench bench = new NotificationBench();
        try (FakeSmtpServer smtp = new FakeSmtpServer(Duration.ofMillis(mailMillis), bench::onMail);
                EmbeddedApplication application = startApplication(directory, smtp.port())) {
            bench.prepare(application.bean(Engine.class));
            System.out.printf("The mail server takes %d ms per message; the target is 60 s%n", mailMillis);
            bench.measureSequential();
            bench.measureBurst(burst);
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }

    private static EmbeddedApplication startApplication(Path directory, int mailPort)
            throws ReflectiveOperationException {
        return EmbeddedApplication.start(
                directory.resolve("data"),
                "--chancery.mail.host=127.0.0.1",
                "--chancery.mail.port=" + mailPort,
                "--chancery.mail.security=none",
                "--chancery.mail.from=notices@office.example");
    }

    private void onMail(FakeSmtpServer.Mail mail) {
        Matcher notification = MESSAGE_ID.matcher(mail.headers());
        if (notification.find()) {
            mailOf(notification.group(1)).complete(mail.nanos());
        } else if (mail.text().contains("code")) {
            CODE.matcher(mail.text()).results().forEach(code -> codes.add(code.group()));
        }
    }

    private CompletableFuture<Long> mailOf(String number) {
        return mailed.computeIfAbsent(number, first -> new CompletableFuture<>());
    }

    private void prepare(Engine engine) throws InterruptedException {
        notifications = engine.service(NotificationService.class);
        load = new RegistrationWorkload(engine.cases(), engine.tasks());
        for (int client = 0; client < APPLICANTS; client++) {
            Actor applicant = RegistrationWorkload.founder(client);
            NotificationService.Contact contact =
                    new NotificationService.Contact("mail", client + "@example.org", "en");
            load.submit(client, serial.incrementAndGet());
            RETRY.run(() -> notifications.requestVerification(applicant, contact));
            String code = codes.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            RETRY.run(() -> notifications.confirmContact(applicant, "mail", code));
        }
    }

    private void measureSequential() throws Exception {
        LatencyHistogram listed = new LatencyHistogram();
        LatencyHistogram sent = new LatencyHistogram();
        for (int i = 0; i < SEQUENTIAL_RUNS; i++) {
            awaitMail(submit(0, listed), sent);
        }
        report("one at a time", listed, sent);
    }

    private void measureBurst(int size) throws Exception {
        LatencyHistogram listed = new LatencyHistogram();
        LatencyHistogram sent = new LatencyHistogram();
        long start = System.nanoTime();
        List<Submission> all = ParallelTasks.run(APPLICANTS, size, i -> submit(i % APPLICANTS, listed));
        double seconds = Timing.secondsSince(start);
        for (Submission submission : all) {
            awaitMail(submission, sent);
        }
        report("%d within %.0f s".formatted(size, seconds), listed, sent);
    }

    private Submission submit(int client, LatencyHistogram listed) {
        Submission submission = new Submission(load.submit(client, serial.incrementAndGet()), System.nanoTime());
        if (notifications.list(RegistrationWorkload.founder(client), 25).stream()
                .noneMatch(notification -> notification.caseNumber().equals(submission.number()))) {
            throw new IllegalStateException(submission.number() + " was submitted, but its notification is missing");
        }
        listed.record(System.nanoTime() - submission.nanos());
        return submission;
    }

    private void awaitMail(Submission submission, LatencyHistogram sent) throws Exception {
        sent.record(
                Math.max(0, mailOf(submission.number()).get(TIMEOUT_SECONDS, TimeUnit.SECONDS) - submission.nanos()));
    }

    private static void report(String label, LatencyHistogram listed, LatencyHistogram sent) {
        System.out.printf(
                "%-18s listed: median %.0f ms, longest %.0f; mailed: median %.1f s, longest %.1f%n",
                label,
                listed.percentile(0.5),
                listed.percentile(1),
                sent.percentile(0.5) / 1000,
                sent.percentile(1) / 1000);
    }
}
