package org.chancery.perf.alerts;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.expression.DmnModel;
import org.chancery.engine.expression.StandaloneDecisionEvaluator;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.alerting.AlertDryRun;
import org.chancery.ledger.Sha256;
import org.chancery.processes.ShippedPacks;

/**
 * {@code ./chancery bench alerts [DAYS [SEED [DEVICES]]]}: runs labelled days of the synthetic city through the twin's
 * quality checks, alert rules and shipped tables. No broker, journal or engine runs; they add seconds of delay, which
 * {@code bench ingest} measures.
 */
public final class AlertsBench {

    /** @param nanos the CPU time spent in the twin's code */
    record Result(AlertScorecard score, long readings, long nanos) {}

    private AlertsBench() {}

    public static void report(int days, int seed, int devices) {
        Result result = run(days, seed, devices);
        System.out.printf("%d days, seed %d, %d devices, %,d readings%n", days, seed, devices, result.readings());
        result.score().print(System.out);
        System.out.printf(
                "Quality checks and rules took %.2f µs of CPU time per reading: %.1f %% of a core at 10,000 a second%n",
                result.nanos() / 1e3 / result.readings(), result.nanos() / 1e3 / result.readings());
    }

    static Result run(int days, long seed, int devices) {
        Random random = new Random(seed);
        List<CityEntity> city = SyntheticCity.entities(seed, devices);
        List<LabelledEpisode> episodes = LabelledEpisode.generate(city, days, random);
        LabelledReadingGenerator reports = new LabelledReadingGenerator(city, episodes, random);
        AlertDryRun twin = new AlertDryRun(
                city, AlertsBench::evaluateShippedTable, LabelledReadingGenerator.ZONE, LabelledReadingGenerator.START);
        AlertScorecard score = new AlertScorecard(episodes);
        ThreadMXBean time = ManagementFactory.getThreadMXBean();
        long readings = 0;
        long nanos = 0;
        for (long second = 0;
                second < (long) days * LabelledEpisode.DAY;
                second += LabelledReadingGenerator.STEP_SECONDS) {
            LabelledReadingGenerator.Messages sent = reports.messagesAt(second);
            readings += sent.readings().size();
            long before = time.getCurrentThreadCpuTime();
            List<AlertDryRun.Alert> active =
                    twin.step(LabelledReadingGenerator.START.plusSeconds(second), sent.readings(), sent.faults());
            nanos += time.getCurrentThreadCpuTime() - before;
            score.record(second, active);
        }
        return new Result(score, readings, nanos);
    }

    /** Evaluates a shipped table, like {@link CityCaseService#evaluateDecision}. */
    private static DecisionResult evaluateShippedTable(String decision, Map<String, Object> inputs) {
        try (InputStream in = new ByteArrayInputStream(ShippedPacks.file(decision + ".dmn"))) {
            byte[] file = in.readAllBytes();
            return new StandaloneDecisionEvaluator(
                            DmnModel.parse(file).decisions().get(decision), inputs)
                    .evaluate(1, Sha256.base64Url(new String(file, StandardCharsets.UTF_8)), Clock.systemUTC());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
