package org.chancery.features.access.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConfirmationBanner;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.FileUploadHandler;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.features.access.ConsentService.Purpose;
import org.chancery.features.access.TrackerService;
import org.chancery.features.access.VaultService;
import org.chancery.features.access.VaultService.Delivery;
import org.chancery.features.access.VaultService.Item;
import org.chancery.features.access.VaultService.Section;
import org.chancery.features.access.VaultService.Vault;
import tools.jackson.databind.json.JsonMapper;

/** Lets a citizen create, fill, share, export and erase their vault. */
@Route(VaultView.ROUTE)
@RolesAllowed("APPLICANT")
public class VaultView extends AbstractConsoleView {

    static final String ROUTE = "my-vault";

    private static final int MAX_TEXT_LENGTH = 500;

    private final transient AccessScreenContext context;
    private final transient VaultService vaults;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();

    VaultView(AccessScreenContext context) {
        super("vault.title");
        this.context = context;
        vaults = context.vaults();
        add(new H1(t("vault.title")), Widgets.lead(t("vault.lead")), feedback, content);
        show();
    }

    private void show() {
        Actor user = CurrentUser.actor();
        Optional<Vault> vault = vaults.find(user);
        List<Section> sections = vaults.listSections(user);
        VaultPanel panel = new VaultPanel(context, "vault", vault.map(Vault::publicKey));
        List<Delivery> deliveries = vaults.listDeliveries(user);
        if (!deliveries.isEmpty()) {
            panel.add(MessageBanner.note(t("vault.waiting", deliveries.size()), t("vault.waiting.text")));
        }
        if (vault.isPresent()) {
            panel.addProtected(
                    listDeliveries(panel, deliveries, sections),
                    listItems(panel, vault.get(), sections),
                    new H2(t("vault.add.title")),
                    createAddForm(panel, vault.get(), sections),
                    createSharing(panel));
        } else if (sections.isEmpty()) {
            panel.add(Widgets.emptyState(t("vault.not-offered")));
        } else if (context.tracker().listLogs(user).stream().noneMatch(TrackerService.Log::byIdentifier)) {
            panel.add(Widgets.emptyState(t("vault.unverified")));
        } else {
            panel.add(
                    new H2(t("vault.create.title")),
                    panel.createSetupForm(key -> run("vault.created", () -> vaults.create(CurrentUser.actor(), key))));
        }
        Component export = panel.createForm("export", "vault.export", new Paragraph(t("vault.export.text")));
        export.getElement()
                .setAttribute(
                        "data-url",
                        VaultPanel.serve(out -> PersonalDataExport.collect(context, CurrentUser.actor())
                                .writeTo(out)));
        panel.add(new H2(t("vault.export.title")), export);
        vault.ifPresent(found -> panel.add(createErasure(found)));
        Component certificates = listCertificates(vaults.listErasures(user));
        content.removeAll();
        content.add(vault.isPresent() ? List.of(panel, certificates) : List.of(certificates, panel));
    }

    private Div listDeliveries(VaultPanel panel, List<Delivery> deliveries, List<Section> sections) {
        Div list = new Div();
        for (Delivery delivery : deliveries) {
            list.add(panel.createDelivery(
                    delivery,
                    describe(sections, delivery.register(), delivery.section()),
                    () -> context.engine()
                            .service(DocumentService.class)
                            .content(CurrentUser.actor(), delivery.caseNumber(), delivery.documentId())
                            .bytes(),
                    createRemoveButton(delivery.id())));
        }
        return list;
    }

    private Div listItems(VaultPanel panel, Vault vault, List<Section> sections) {
        Div list = new Div(new H2(t("vault.items")));
        if (vault.items().isEmpty()) {
            list.add(Widgets.emptyState(t("vault.empty")));
        }
        String identifier = context.engine()
                .service(AccountService.class)
                .findByPersonId(CurrentUser.actor().personId())
                .map(account -> account.profile().verifiedIdentifier())
                .orElse("");
        Map<String, Div> groups = new HashMap<>();
        for (Item item : vault.items()) {
            String id = item.envelope().id();
            String title = describe(
                    sections, item.envelope().register(), item.envelope().section());
            groups.computeIfAbsent(title, _ -> {
                        Div group = new Div(new H3(title));
                        list.add(group);
                        return group;
                    })
                    .add(panel.createItem(
                            vault.publicKey(),
                            identifier,
                            item,
                            () -> vaults.readFile(CurrentUser.actor(), id),
                            createRemoveButton(id)));
        }
        return list;
    }

    private Component createRemoveButton(String id) {
        Runnable remove = () -> run("vault.removed", () -> vaults.remove(CurrentUser.actor(), id));
        return new ActionButton(t("vault.remove"), () -> confirm("vault.remove", remove)).plain();
    }

    /** Falls back to the name of a section that its pack no longer has. */
    private String describe(List<Section> sections, String register, String name) {
        return sections.stream()
                .filter(section ->
                        section.register().equals(register) && section.name().equals(name))
                .map(this::describe)
                .findFirst()
                .orElse(name);
    }

    private String describe(Section section) {
        AccessFormatter formatter = context.formatter(List.of(section.definitionId()), getLocale());
        return t("vault.section.name", formatter.register(section.register()), formatter.field(section.name()));
    }

    private Component createAddForm(VaultPanel panel, Vault vault, List<Section> sections) {
        Element select = new Element("select").appendChild(createOption("", t("consents.choose")));
        sections.forEach(section ->
                select.appendChild(createOption(section.register() + " " + section.name(), describe(section))));
        Element text = new Element("textarea")
                .setAttribute("rows", "3")
                .setAttribute("maxlength", String.valueOf(MAX_TEXT_LENGTH));
        Element file = new Element("input")
                .setAttribute("type", "file")
                .setAttribute("data-max-bytes", String.valueOf(VaultService.MAX_PLAIN_FILE_BYTES));
        AtomicReference<FileUploadHandler.Upload> upload = new AtomicReference<>();
        panel.getElement().setAttribute("data-upload", new FileUploadHandler(VaultService.MAX_FILE_BYTES, upload::set));
        panel.onStore((envelope, hasFile) -> run("vault.stored", () -> {
            Optional<byte[]> uploaded = Optional.ofNullable(upload.getAndSet(null))
                    .filter(found -> found.name().equals(envelope.id()))
                    .map(FileUploadHandler.Upload::content);
            if (uploaded.isPresent() != hasFile) {
                throw new InvalidInput("file", "vault.malformed", Map.of());
            }
            vaults.store(CurrentUser.actor(), vault.publicKey(), envelope, uploaded.orElse(new byte[0]));
        }));
        return panel.createForm(
                "add",
                "vault.add",
                panel.createField("vault-section", "vault.section", select),
                panel.createField("vault-text", "vault.text", text),
                panel.createField("vault-file", "vault.file", file));
    }

    private static Element createOption(String value, String text) {
        return new Element("option").setAttribute("value", value).setText(text);
    }

    private Div createSharing(VaultPanel panel) {
        Actor user = CurrentUser.actor();
        List<Purpose> declared = context.consents().listPurposes(user).stream()
                .filter(Purpose::vault)
                .toList();
        Map<String, String> keys = new HashMap<>();
        declared.forEach(purpose -> vaults.findDepartmentKey(user, purpose.department())
                .ifPresent(key -> keys.put(purpose.department(), key)));
        Div sharing = new Div(new H2(t("vault.share.title")));
        if (keys.isEmpty()) {
            sharing.add(Widgets.emptyState(t("vault.share.nobody")));
            return sharing;
        }
        SimpleForm form = new SimpleForm(context.errors());
        PurposeChooser chooser = new PurposeChooser(
                context,
                declared.stream()
                        .filter(purpose -> keys.containsKey(purpose.department()))
                        .toList(),
                form,
                "consents");
        LabelledField days = ConsentsView.addDays(form);
        keys.forEach((department, key) -> form.add(Widgets.hint(
                t("vault.share.fingerprint", Widgets.departmentName(this, department), VaultPanel.fingerprint(key)))));
        form.onSubmit(t("vault.share"), () -> {
            Purpose purpose = chooser.purpose();
            share(panel, purpose, chooser.fields(), ConsentsView.parseDays(days), keys.get(purpose.department()));
        });
        sharing.add(
                new Paragraph(t("vault.share.text")),
                form,
                new Paragraph(new Anchor(ConsentsView.ROUTE, t("vault.share.withdraw"))));
        return sharing;
    }

    /** Has the browser seal the content keys, and then gives the consent. */
    private void share(VaultPanel panel, Purpose purpose, Set<String> sections, int days, String key) {
        panel.getElement()
                .callJsFunction("seal", purpose.register(), JsonMapper.shared().valueToTree(sections), key)
                .then(
                        json -> {
                            Map<String, String> sealed = new HashMap<>();
                            json.forEachEntry((id, value) -> sealed.put(id, value.asString("")));
                            var grant = new VaultService.Grant(
                                    purpose.register(),
                                    purpose.name(),
                                    purpose.department(),
                                    sections,
                                    days,
                                    key,
                                    sealed);
                            run("vault.shared", () -> vaults.grant(CurrentUser.actor(), grant));
                        },
                        error -> feedback.show(MessageBanner.problem(t("form.not-saved"), t("vault.share.failed"))));
    }

    private Div createErasure(Vault vault) {
        Runnable erase = () -> run("vault.erased", () -> {
            vaults.erase(CurrentUser.actor());
            getElement().executeJs("customElements.get('chancery-vault').forget($0)", vault.publicKey());
        });
        return new Div(
                new H2(t("vault.erase.title")),
                new Paragraph(t("vault.erase.text")),
                new ActionButton("vault-erase", t("vault.erase"), () -> confirm("vault.erase", erase)));
    }

    private Div listCertificates(List<SubjectErasure> erasures) {
        Div list = new Div();
        if (!erasures.isEmpty()) {
            list.add(new H2(t("vault.certificates")));
        }
        for (SubjectErasure erasure : erasures) {
            String time = context.time().dateTime(erasure.requestedAt(), getLocale());
            list.add(
                    erasure.erasedAt().isEmpty()
                            ? new Paragraph(t("vault.certificate.pending", time))
                            : new Paragraph(Widgets.downloadLink(
                                    AccessController.VAULT_CERTIFICATES + erasure.id(), t("vault.certificate", time))));
        }
        return list;
    }

    private void confirm(String key, Runnable action) {
        feedback.removeAll();
        feedback.add(new ConfirmationBanner(
                t(key + ".question"),
                t(key + ".warning"),
                new ActionButton("vault-confirm", t(key), action),
                new ActionButton(t("tracker.object.cancel"), () -> {
                    feedback.removeAll();
                    feedback.getElement().callJsFunction("focus");
                })));
    }

    /** After a failure the page stays as it is, so that nothing typed is lost. */
    private void run(String doneKey, Runnable change) {
        feedback.report(context.errors(), () -> {
            change.run();
            show();
            feedback.show(MessageBanner.done(t(doneKey), t(doneKey + ".text")));
        });
    }
}
