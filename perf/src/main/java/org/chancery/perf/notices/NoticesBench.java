package org.chancery.perf.notices;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.Notices;
import org.chancery.engine.trial.Insistence;
import org.chancery.perf.Latencies;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;
import org.chancery.perf.WholeApplication;
import org.chancery.perf.gate.P01Load;

/**
 * {@code ./chancery bench notices [BURST [MILLIS]]}: runs the whole application in this process, with a mail server
 * that takes MILLIS per message. Business registrations are submitted one at a time, then at full speed. Measures the
 * time from each submission's return until the engine lists its notification, and until the server accepts its email.
 */
public final class NoticesBench {

    private static final int APPLICANTS = 8;
    private static final int SINGLES = 10;
    private static final long PATIENCE_SECONDS = 600;
    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));
    private static final Pattern NOTICE = Pattern.compile("(?mi)^Message-ID: <(.+)\\.1@");
    private static final Pattern CODE = Pattern.compile("\\d{8}");

    private record Filed(String number, long nanos) {}

    private final Map<String, CompletableFuture<Long>> mailed = new ConcurrentHashMap<>();
    private final BlockingQueue<String> codes = new LinkedBlockingQueue<>();
    private final AtomicLong serial = new AtomicLong();
    private Notices notices;
    private P01Load load;

    private NoticesBench() {}

    public static void run(String[] arguments) throws Exception {
        List<Integer> sizes = Sizes.of("notices [BURST [MILLIS]]", arguments, 500, 1_000);
        Path folder = Files.createTempDirectory("chancery-bench-notices");
        System.out.println(Machine.told(folder));
        NoticesBench bench = new NoticesBench();
        try (MailSink sink = new MailSink(Duration.ofMillis(sizes.get(1)), bench::take);
                WholeApplication application = application(folder, sink.port())) {
            bench.prepare(application.part(Engine.class));
            System.out.printf("The mail server takes %d ms over each message; the aim is 60 s%n", sizes.get(1));
            bench.oneAtATime();
            bench.burst(sizes.get(0));
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static WholeApplication application(Path folder, int mailPort) throws ReflectiveOperationException {
        return WholeApplication.start(
                folder.resolve("data"),
                "--chancery.mail.host=127.0.0.1",
                "--chancery.mail.port=" + mailPort,
                "--chancery.mail.security=none",
                "--chancery.mail.from=notices@office.example");
    }

    private void take(MailSink.Mail mail) {
        Matcher notice = NOTICE.matcher(mail.head());
        if (notice.find()) {
            mailOf(notice.group(1)).complete(mail.nanos());
        } else if (mail.text().contains("code")) {
            CODE.matcher(mail.text()).results().forEach(code -> codes.add(code.group()));
        }
    }

    private CompletableFuture<Long> mailOf(String number) {
        return mailed.computeIfAbsent(number, first -> new CompletableFuture<>());
    }

    private void prepare(Engine engine) throws InterruptedException {
        notices = engine.workplace().notices();
        load = new P01Load(engine.cases(), engine.tasks());
        for (int client = 0; client < APPLICANTS; client++) {
            Actor applicant = P01Load.founder(client);
            Notices.Contact contact = new Notices.Contact("mail", client + "@example.org", "en");
            load.file(client, serial.incrementAndGet());
            PATIENT.act(() -> notices.offer(applicant, contact));
            String code = codes.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            PATIENT.act(() -> notices.confirm(applicant, "mail", code));
        }
    }

    private void oneAtATime() throws Exception {
        Latencies listed = new Latencies();
        Latencies sent = new Latencies();
        for (int turn = 0; turn < SINGLES; turn++) {
            time(file(0, listed), sent);
        }
        report("one at a time", listed, sent);
    }

    private void burst(int size) throws Exception {
        Latencies listed = new Latencies();
        Latencies sent = new Latencies();
        List<Callable<Filed>> filings = IntStream.range(0, size)
                .<Callable<Filed>>mapToObj(turn -> () -> file(turn % APPLICANTS, listed))
                .toList();
        long begun = System.nanoTime();
        try (ExecutorService applicants = Executors.newFixedThreadPool(APPLICANTS)) {
            List<Future<Filed>> all = applicants.invokeAll(filings);
            double seconds = (System.nanoTime() - begun) / 1e9;
            for (Future<Filed> filed : all) {
                time(filed.get(), sent);
            }
            report("%d within %.0f s".formatted(size, seconds), listed, sent);
        }
    }

    private Filed file(int client, Latencies listed) {
        Filed filed = new Filed(load.file(client, serial.incrementAndGet()), System.nanoTime());
        if (notices.list(P01Load.founder(client), 25).stream()
                .noneMatch(notice -> notice.caseNumber().equals(filed.number()))) {
            throw new IllegalStateException(filed.number() + " is filed, and its notice is not there");
        }
        listed.add(System.nanoTime() - filed.nanos());
        return filed;
    }

    private void time(Filed filed, Latencies sent) throws Exception {
        sent.add(Math.max(0, mailOf(filed.number()).get(PATIENCE_SECONDS, TimeUnit.SECONDS) - filed.nanos()));
    }

    private static void report(String what, Latencies listed, Latencies sent) {
        System.out.printf(
                "%-18s listed: median %.0f ms, longest %.0f; mailed: median %.1f s, longest %.1f%n",
                what,
                listed.percentile(0.5),
                listed.percentile(1),
                sent.percentile(0.5) / 1000,
                sent.percentile(1) / 1000);
    }
}
