package org.chancery.engine.scenario;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Scenarios.Offer;
import org.chancery.engine.Tasks;
import org.chancery.engine.identity.Duty;
import org.chancery.engine.task.TaskRights;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.runtime.EventSubscription;
import org.operaton.bpm.engine.task.Task;

/** Finds the actions available at the current point of a scenario, each with its form. */
record Offers(Play play) {

    /** Group members to try, since separation of duties may exclude some. */
    private static final int MOST_PERSONS = 9;

    private static final int MOST = 50;

    List<Offer> all() {
        return play.office()
                .filed()
                .map(seen -> Stream.of(
                                seen.tasks().stream().limit(MOST).flatMap(task -> task(task).stream()),
                                seen.work().stream().limit(MOST).map(this::work),
                                seen.awaited().stream().limit(MOST).map(Offers::message))
                        .flatMap(offers -> offers)
                        .distinct()
                        .toList())
                .orElseGet(() -> List.of(application()));
    }

    private Offer application() {
        String service = play.usualService();
        String form = play.office().startForm(service);
        Map<String, Object> usual = Values.forForm(Office.fields(form), play.usualValues());
        return new Offer(Offer.Kind.APPLICATION, "", service, service, form, usual);
    }

    /** Returns the action for the first person who may claim the task. */
    private Optional<Offer> task(Task task) {
        Premises premises = play.office().premises();
        String group = Duty.of(premises.engine().getTaskService().getIdentityLinksForTask(task.getId()), null)
                .group();
        Stream<String> persons = group.isEmpty()
                ? Stream.of(Cast.APPLICANT.organisation())
                : IntStream.rangeClosed(1, MOST_PERSONS).mapToObj(n -> n == 1 ? group : group + "#" + n);
        return persons.filter(who -> premises.transactions()
                        .run(connection -> TaskRights.of(task.getId(), Cast.named(who))
                                .filter(TaskRights::mayTake)
                                .isPresent()))
                .findFirst()
                .map(who -> {
                    Tasks.Detail open = premises.tasks().open(Cast.named(who), task.getId());
                    return new Offer(
                            Offer.Kind.TASK,
                            group.isEmpty() ? "" : who,
                            open.task().element(),
                            open.task().name(),
                            open.form(),
                            open.values());
                });
    }

    private Offer work(ExternalTask task) {
        String form = form(new TreeSet<>(play.office().results(task)));
        return new Offer(Offer.Kind.WORK, "", task.getActivityId(), task.getActivityId(), form, Map.of());
    }

    private static Offer message(EventSubscription awaited) {
        String name = awaited.getEventName();
        return new Offer(Offer.Kind.MESSAGE, "", name, name, form(Set.of()), Map.of());
    }

    /** Builds a form with one text field per name, for actions without a form. */
    private static String form(Set<String> names) {
        ObjectNode form =
                JsonNodeFactory.instance.objectNode().put("type", "default").put("id", "report");
        ArrayNode fields = form.putArray("components");
        names.forEach(name ->
                fields.addObject().put("type", "textfield").put("key", name).put("label", name));
        return form.toString();
    }
}
