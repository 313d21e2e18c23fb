package org.chancery.demo.office;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.form.FormExampleProvider;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.scenario.ScenarioExampleFinder;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.processes.ShippedPacks;

/** Takes a form's example data from the scenarios of the shipped packs. */
class DemoExampleProvider implements FormExampleProvider {

    /** Examples take the run numbers that follow those of the example cases, so their names are still free. */
    private static final int SPARE_RUNS = 60;

    private final AtomicInteger next = new AtomicInteger(new Random().nextInt(SPARE_RUNS));

    private final Engine engine;

    DemoExampleProvider(Engine engine) {
        this.engine = engine;
    }

    /** A verified user keeps their own name and number. */
    @Override
    public Map<String, Object> example(String service, String element, String schema) {
        FormSchema form;
        try {
            form = FormSchema.parse(schema);
        } catch (FormSchema.MalformedException unusable) {
            return Map.of();
        }
        int spare = Math.floorMod(next.getAndIncrement(), SPARE_RUNS);
        Map<String, Object> values = new HashMap<>(DemoPlan.byPack().entrySet().stream()
                .filter(pack ->
                        !pack.getValue().scenarios().isEmpty()) // the appeal's scenarios use another pack's forms
                .flatMap(pack ->
                        finder(pack.getKey(), pack.getValue(), pack.getValue().runs() + 1 + spare)
                                .find(service, element, form)
                                .stream())
                .findFirst()
                .orElse(Map.of()));
        UserAccount user = AccountPrefill.currentAccount(engine);
        if (!user.profile().verifiedIdentifier().isEmpty()) {
            AccountPrefill.fill(schema, AccountPrefill.valuesOf(user))
                    .forEach((key, own) -> values.computeIfPresent(key, (_, example) -> withOwn(example, own)));
        }
        return values;
    }

    /** In a list, the user's own values replace only those of the first row. */
    private static Object withOwn(Object example, Object own) {
        if (example instanceof List<?> rows && !rows.isEmpty() && own instanceof List<?> ownRows) {
            Map<Object, Object> first = new HashMap<>((Map<?, ?>) rows.getFirst());
            first.putAll((Map<?, ?>) ownRows.getFirst());
            return Stream.concat(Stream.of(first), rows.stream().skip(1)).toList();
        }
        return own;
    }

    /** Varies the scenarios, so that each example has a name and numbers of its own. Those of the plan come first. */
    private static ScenarioExampleFinder finder(String name, DemoPlan plan, int run) {
        ModelFiles pack = ShippedPacks.files(name);
        Map<String, String> files = new LinkedHashMap<>();
        plan.scenarios().keySet().forEach(scenario -> files.put(scenario + ModelFiles.SCENARIO, ""));
        files.putAll(pack.filterBySuffix(ModelFiles.SCENARIO));
        files.replaceAll((file, text) -> plan.vary(text, run));
        return new ScenarioExampleFinder(pack.manifest().orElseThrow().process(), files);
    }
}
