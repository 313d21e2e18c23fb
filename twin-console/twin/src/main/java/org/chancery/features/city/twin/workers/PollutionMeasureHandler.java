package org.chancery.features.city.twin.workers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.KnowledgeGraph;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.workers.DeviceCommandIssuer.DesiredSetting;

/** Sends signed commands to a district's posts, one per job, so that each has its own record and receipt. */
record PollutionMeasureHandler(TwinReadModel readModel, KnowledgeGraph graph, DeviceCommandIssuer commands) {

    static final String NORMAL = "normal";

    /**
     * Sends the next post the regime in the variable named after its measure. While {@code ordersLeft} is above 0,
     * iteration continues after {@code post}.
     */
    Map<String, Object> issueNext(TwinJobContext context) {
        List<String> posts = graph.findAffected(context.subject()).getOrDefault(CityVocabulary.POST, List.of());
        if (posts.isEmpty()) {
            throw new IllegalStateException("the twin knows no post in this district");
        }
        boolean continuing = context.number("ordersLeft").orElse(0).longValue() > 0;
        List<DesiredSetting> remaining = posts.stream()
                .filter(post -> !continuing || post.compareTo(context.text("post")) > 0)
                .sorted()
                .flatMap(post -> settingFor(context, post).stream())
                .filter(setting -> commands.isNeeded(context, setting) || hasConflictingCommand(setting))
                .toList();
        List<DeviceCommand> issued =
                commands.issue(context, remaining.stream().limit(1).toList());
        Map<String, Object> variables = commands.recordResults(context, issued, continuing);
        variables.put("regime", context.requireText("tier"));
        variables.put("ordersLeft", (long) remaining.size() - issued.size());
        variables.put("post", issued.isEmpty() ? "" : issued.getFirst().device());
        variables.put(
                "outcome", issued.isEmpty() ? "" : issued.getFirst().stage().name());
        return variables;
    }

    /** Returns the desired regime; empty if the model does not define the post's measure. */
    private Optional<DesiredSetting> settingFor(TwinJobContext context, String post) {
        return readModel
                .now()
                .entity(post)
                .flatMap(entity -> entity.value(CityVocabulary.MEASURE))
                .map(measure -> context.text(measure.toString()))
                .filter(regime -> !regime.isEmpty())
                .map(regime -> new DesiredSetting(post, CityVocabulary.REGIME, regime, regime.equals(NORMAL)));
    }

    /** Checks even failed commands, since one may have been delivered by hand and must still be lifted. */
    private boolean hasConflictingCommand(DesiredSetting setting) {
        return commands.lastCommand(setting)
                .filter(command -> !command.value().equals(setting.value()))
                .isPresent();
    }
}
