package org.chancery.console.workbench;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException;

/** Creates a draft from imported files. For an active service, they are applied on top of its existing files. */
class ImportForm extends WayToBegin {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Consumer<Supplier<String>> open;
    private final FileChoice choice = new FileChoice();

    ImportForm(Bench bench, Consumer<Supplier<String>> open) {
        super("import");
        this.bench = bench;
        this.open = open;
        fields.add(choice);
    }

    @Override
    void begin() {
        Imported files = choice.imported();
        Optional<String> service = files.service();
        if (service.isEmpty()) {
            say(text("no-process"));
            return;
        }
        open.accept(() -> begin(service.get(), files.texts()));
    }

    private String begin(String service, Map<String, String> files) {
        Drafts drafts = bench.workbench().drafts();
        Actor actor = SignedIn.actor();
        String title = getTranslation("workbench.import.named", service);
        Optional<Edition.Deployed> base = bench.inForce(service);
        if (base.isEmpty()) {
            return drafts.create(actor, service, title, files);
        }
        String id = drafts.begin(actor, base.get(), title);
        try {
            drafts.save(actor, new Edition.Drafted(id, 1), files, Set.of());
        } catch (EngineException.NotPermitted refused) {
            drafts.discard(actor, id); // otherwise each attempt would leave a draft without the imported files
            throw refused;
        }
        return id;
    }
}
