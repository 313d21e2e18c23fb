package org.chancery.features.city.twin.workers;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceCommandService;
import org.chancery.features.city.twin.ReadingWindow;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.ledger.Sha256;

/** Issues a job's device commands and reports the results to its case. */
record DeviceCommandIssuer(TwinJournal journal, TwinReadModel readModel, DeviceCommandService commands) {

    /** Stores command logs by their SHA-256, which the case holds in the variable {@code ordersHash}. */
    static final String COLLECTION = "orders";

    private static final String REASONS = "org.chancery.features.city.twin.workers.reasons";

    /**
     * A variable holds 4,000 characters. {@code notApplied} still counts every failure, and the stored log lists them
     * all.
     */
    private static final int MAX_VARIABLE_LENGTH = 3_900;

    /** @param baseline whether this is the device's default, without any command */
    record DesiredSetting(String device, String attribute, String value, boolean baseline) {}

    /** Returns a stable id, so that a retried job does not issue a command twice. */
    private static String commandId(TwinJobContext context, String device) {
        return context.job().id() + "/" + device;
    }

    /** Returns the newest command for this device and attribute, from any case. */
    Optional<DeviceCommand> lastCommand(DesiredSetting setting) {
        return Optional.ofNullable(readModel.now().desired(setting.device()).get(setting.attribute()));
    }

    /**
     * Returns true unless the device has reported the desired value since the last conflicting command, which may apply
     * even if unconfirmed.
     */
    boolean isNeeded(TwinJobContext context, DesiredSetting setting) {
        Optional<DeviceCommand> last = lastCommand(setting);
        if (last.filter(command ->
                        !command.stage().isFinal() || command.id().equals(commandId(context, setting.device())))
                .isPresent()) {
            return true;
        }
        if (readModel.isPersonal(setting.device())) { // a decision based on its readings would reveal them
            return last.map(command -> hasFailed(command) || !command.value().equals(setting.value()))
                    .orElse(!setting.baseline());
        }
        Optional<DeviceCommand> conflicting =
                last.filter(command -> !command.value().equals(setting.value()));
        return Optional.ofNullable(readModel.now().reported(setting.device()).get(setting.attribute()))
                .map(reading -> !reading.value().equals(setting.value())
                        || conflicting
                                .filter(command -> !reading.at().isAfter(command.at()))
                                .isPresent())
                .orElse(!setting.baseline() || conflicting.isPresent());
    }

    /** Issues the commands in parallel and returns each in its final stage. */
    List<DeviceCommand> issue(TwinJobContext context, List<DesiredSetting> settings) {
        Duration timeout = context.duration("patience");
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<DeviceCommand>> issued = settings.stream()
                    .map(setting -> CompletableFuture.supplyAsync(() -> issue(context, setting, timeout), executor))
                    .toList();
            return issued.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private DeviceCommand issue(TwinJobContext context, DesiredSetting setting, Duration timeout) {
        return commands.execute(
                commandId(context, setting.device()),
                context.caseNumber(),
                setting.device(),
                setting.attribute(),
                setting.value(),
                timeout);
    }

    /**
     * Returns the result variables for the commands. Their stages and read-backs are stored in the journal, and the
     * case gets the hash.
     *
     * @param accumulate whether to add failures to those that the case already has
     */
    Map<String, Object> recordResults(TwinJobContext context, List<DeviceCommand> issued, boolean accumulate) {
        List<DeviceCommand> failed =
                issued.stream().filter(DeviceCommandIssuer::hasFailed).toList();
        long before = accumulate ? context.number("notApplied").orElse(0).longValue() : 0;
        Map<String, Object> variables = new HashMap<>();
        variables.put("orders", (long) issued.size());
        variables.put("notApplied", before + failed.size());
        variables.put(
                "failures",
                appendLines(
                        accumulate ? context.text("failures") : "",
                        failed.stream().map(this::describeFailure)));
        variables.put(
                "failedDevices",
                appendLines(
                        accumulate ? context.text("failedDevices") : "",
                        failed.stream().map(DeviceCommand::device)));
        variables.put("ordersHash", issued.isEmpty() ? "" : storeLog(context, issued));
        return variables;
    }

    /** Returns the result variables of a step that has sent no command, for this reason. */
    Map<String, Object> recordRefusal(TwinJobContext context, String reason, String detail) {
        Map<String, Object> variables = recordResults(context, List.of(), false);
        variables.put("notApplied", 1L);
        variables.put(
                "failures",
                inBothLanguages(messages -> messages.getString(reason).formatted(detail)));
        return variables;
    }

    private static String inBothLanguages(Function<ResourceBundle, String> text) {
        return Stream.of(Locale.SIMPLIFIED_CHINESE, Locale.ENGLISH)
                .map(locale -> text.apply(ResourceBundle.getBundle(REASONS, locale)))
                .collect(Collectors.joining(" / "));
    }

    static boolean hasFailed(DeviceCommand command) {
        return command.stage() != DeviceCommand.Stage.CONFIRMED;
    }

    /** Describes a failure in both languages, like {@link TwinJobContext#nameOf}. */
    private String describeFailure(DeviceCommand command) {
        String name = readModel
                .now()
                .entity(command.device())
                .filter(device -> !readModel.isPersonal(device.id()))
                .map(TwinJobContext::nameOf)
                .orElse(command.device());
        return name + ": "
                + inBothLanguages(messages -> messages.containsKey(command.reason())
                        ? messages.getString(command.reason())
                        : messages.getString("own-code").formatted(command.reason()));
    }

    private static String appendLines(String known, Stream<String> more) {
        String all = Stream.concat(known.lines(), more).distinct().collect(Collectors.joining("\n"));
        return all.length() <= MAX_VARIABLE_LENGTH
                ? all
                : all.substring(0, Math.max(all.lastIndexOf('\n', MAX_VARIABLE_LENGTH), 0));
    }

    private String storeLog(TwinJobContext context, List<DeviceCommand> issued) {
        List<DeviceCommand> stages = readModel.commands(context.caseNumber());
        StringBuilder text = new StringBuilder("case " + context.caseNumber() + "\n");
        for (DeviceCommand command : issued) {
            text.append("order %s %s %s %s\n"
                    .formatted(command.id(), command.device(), command.attribute(), command.value()));
            stages.stream()
                    .filter(stage -> stage.id().equals(command.id()))
                    .map(stage -> "stage %s %s %s".formatted(stage.at(), stage.stage(), stage.reason()))
                    .forEach(line -> text.append(line.strip()).append('\n'));
            Optional.ofNullable(readModel.now().reported(command.device()).get(command.attribute()))
                    .filter(reading -> !readModel.isPersonal(reading.device())) // stored documents cannot be erased
                    .ifPresent(reading -> text.append(
                            "read %s %s %s\n".formatted(reading.at(), reading.sequence(), reading.value())));
        }
        String hash = Sha256.base64Url(text.toString());
        journal.append(List.of(new TwinEvent.DocumentStored(COLLECTION, hash, Optional.of(text.toString()))));
        return hash;
    }

    /** Returns the range from a case's first command to the latest stage of its last; empty if it has issued none. */
    Optional<ReadingWindow> commandPeriod(TwinJobContext context) {
        List<DeviceCommand> stages = readModel.commands(context.caseNumber());
        return stages.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReadingWindow(
                        stages.getFirst().at(), stages.getLast().at()));
    }
}
