package org.chancery.console.workbench;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.DraftService;

/** Creates a draft from imported files. For an active service, they are applied on top of its existing files. */
class ImportDraftForm extends NewDraftForm {

    private final transient WorkbenchContext context;
    private final transient Consumer<Supplier<String>> createAndOpen;
    private final ModelFilePicker picker = new ModelFilePicker();

    ImportDraftForm(WorkbenchContext context, Consumer<Supplier<String>> createAndOpen) {
        super("import");
        this.context = context;
        this.createAndOpen = createAndOpen;
        fields.add(picker);
    }

    @Override
    void submit() {
        ImportedFileSet files = picker.importedFiles();
        Optional<String> service = files.serviceKey();
        if (service.isEmpty()) {
            showError(text("no-process"));
            return;
        }
        createAndOpen.accept(() -> createImportedDraft(service.get(), files.texts()));
    }

    private String createImportedDraft(String service, Map<String, String> files) {
        DraftService drafts = context.workbench().drafts();
        Actor actor = CurrentUser.actor();
        String title = getTranslation("workbench.import.named", service);
        Optional<ModelRevisionRef.DeployedVersion> base = context.activeVersion(service);
        if (base.isEmpty()) {
            return drafts.create(actor, service, title, files);
        }
        String id = drafts.createFromVersion(actor, base.get(), title);
        try {
            drafts.save(actor, new ModelRevisionRef.DraftRevision(id, 1), files, Set.of());
        } catch (EngineException.NotPermitted rejected) {
            drafts.discard(actor, id); // otherwise each attempt would leave a draft without the imported files
            throw rejected;
        }
        return id;
    }
}
