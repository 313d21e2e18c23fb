package org.chancery.features.access.console;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.ClientCallable;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.streams.ElementRequestHandler;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.features.access.VaultService.Delivery;
import org.chancery.features.access.VaultService.Envelope;
import org.chancery.features.access.VaultService.Item;
import org.chancery.ledger.Sha256;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of a screen that needs a private key, which only {@code vault.js} has. The fields for codes, texts and files
 * have no name and no listener, so their values never reach the server.
 */
@Tag("chancery-vault")
class VaultPanel extends HtmlContainer {

    private static final List<String> CLIENT_TEXTS = List.of(
            "choose-section",
            "failed",
            "file-changed",
            "gone",
            "insecure",
            "origin.invalid",
            "origin.own",
            "origin.sealed",
            "other-code",
            "text-or-file",
            "too-large",
            "unreadable",
            "wrong-code");

    private final transient AccessScreenContext context;
    private final String prefix;
    private transient Consumer<String> onCreate = publicKey -> {};
    private transient BiConsumer<Envelope, Boolean> onStore = (envelope, hasFile) -> {};

    /** @param prefix the start of the message keys that differ between citizens and staff */
    VaultPanel(AccessScreenContext context, String prefix, Optional<String> publicKey) {
        this.context = context;
        this.prefix = prefix;
        Map<String, String> texts =
                CLIENT_TEXTS.stream().collect(Collectors.toMap(name -> name, name -> getTranslation("vault." + name)));
        ArrayNode issuers = JsonMapper.shared().valueToTree(context.vaults().listIssuers(CurrentUser.actor()));
        issuers.forEach(issuer -> ((ObjectNode) issuer)
                .put(
                        "name",
                        Widgets.departmentName(this, issuer.path("department").asString())));
        getElement()
                .setAttribute("data-public-key", publicKey.orElse(""))
                .setAttribute("data-issuers", issuers.toString())
                .setAttribute("data-zone", context.time().zone().getId())
                .setAttribute("data-texts", JsonMapper.shared().writeValueAsString(texts));
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/vault.js");
    }

    /** Returns the first 128 bits of the key's SHA-256, in groups of four digits. */
    static String fingerprint(String publicKey) {
        return HexFormat.of()
                .withUpperCase()
                .formatHex(Sha256.of(Base64.getUrlDecoder().decode(publicKey)), 0, 16)
                .replaceAll("(.{4})(?!$)", "$1 ");
    }

    /** Shows a new recovery code. The action gets its public key, once the user has entered the code again. */
    Component createSetupForm(Consumer<String> action) {
        onCreate = action;
        Paragraph code = Widgets.styled(new Paragraph(), "vault-code");
        code.getElement().setAttribute("translate", "no");
        return createForm(
                "create",
                prefix + ".create",
                new Paragraph(getTranslation(prefix + ".create.text")),
                code,
                new Paragraph(getTranslation(prefix + ".create.warning")),
                createField("vault-new-code", "vault.confirm-code", new Element("input")));
    }

    /** Adds the content for a browser that has the key, and for any other the form that asks for the code. */
    void addProtected(Component... content) {
        Div open = Widgets.box("vault-open", content);
        open.getElement().setAttribute("tabindex", "-1");
        open.add(
                new H2(getTranslation("vault.device")),
                createForm("lock", "vault.lock", new Paragraph(getTranslation("vault.lock.text"))));
        add(
                Widgets.box(
                        "vault-locked",
                        new H2(getTranslation("vault.unlock.title")),
                        createForm(
                                "unlock",
                                "vault.unlock",
                                new Paragraph(getTranslation(prefix + ".unlock.text")),
                                createField("vault-code", "vault.code", new Element("input")))),
                open);
    }

    /** @param action the method of the script that handles the form */
    HtmlContainer createForm(String action, String buttonKey, Component... content) {
        HtmlContainer form = Widgets.styled(new HtmlContainer("form", content), "simple-form");
        form.getElement().setAttribute("data-action", action).setAttribute("novalidate", true);
        Paragraph problem = new Paragraph();
        problem.getElement().setAttribute("role", "alert");
        NativeButton button = Widgets.styled(new NativeButton(getTranslation(buttonKey)), "action");
        button.setClassName(
                "primary", List.of("create", "unlock", "add", "accept").contains(action));
        form.add(problem, button);
        return form;
    }

    /** Turns off spelling checks and autocompletion, through which a browser could pass on or keep the value. */
    Div createField(String id, String labelKey, Element input) {
        NativeLabel label = new NativeLabel(getTranslation(labelKey));
        label.setFor(id);
        Div field = Widgets.box("ground-field", label);
        field.getElement()
                .appendChild(input.setAttribute("id", id)
                        .setAttribute("autocomplete", "off")
                        .setAttribute("spellcheck", "false"));
        return field;
    }

    /**
     * @param identifier the owner's identity number, which a department's record must name; empty if it is unknown
     * @param file returns the ciphertext of the item's file; called without the session's lock
     */
    Component createItem(String ownerKey, String identifier, Item item, Supplier<byte[]> file, Component... actions) {
        ObjectNode json = JsonMapper.shared().valueToTree(item.envelope());
        json.put("owner", ownerKey).put("added", item.added().toString()).put("fileBytes", item.fileBytes());
        HtmlContainer view = createEntry("chancery-vault-item", json.put("identifier", identifier));
        view.add(Widgets.muted(getTranslation("vault.added", context.time().dateTime(item.added(), getLocale()))));
        if (item.fileBytes() > 0) {
            view.getElement().setAttribute("data-url", serve(out -> out.write(file.get())));
            view.add(createForm("download", "vault.download"));
        }
        view.add(actions);
        describeButtons(view.getElement(), "item-" + item.envelope().id());
        return view;
    }

    /** @param file returns the record's file; called without the session's lock */
    Component createDelivery(Delivery delivery, String section, Supplier<byte[]> file, Component decline) {
        HtmlContainer view =
                createEntry("chancery-vault-delivery", JsonMapper.shared().valueToTree(delivery));
        view.getElement().setAttribute("data-url", serve(out -> out.write(file.get())));
        view.add(Widgets.muted(section), createForm("accept", "vault.accept"), decline);
        describeButtons(view.getElement(), "item-" + delivery.id());
        return view;
    }

    /** Creates an element in which the script shows what it is, and who it comes from. */
    private static HtmlContainer createEntry(String tag, ObjectNode json) {
        Paragraph text = Widgets.styled(new Paragraph(), "vault-text");
        text.setId("item-" + json.path("id").asString());
        text.getElement().setAttribute("translate", "no");
        HtmlContainer view = new HtmlContainer(tag, Widgets.styled(new Paragraph(), "vault-origin"), text);
        view.getElement().setAttribute("data-item", json.toString());
        return view;
    }

    private static void describeButtons(Element parent, String id) {
        if (!parent.isTextNode() && parent.getTag().equals("button")) {
            parent.setAttribute("aria-describedby", id);
        }
        parent.getChildren().forEach(child -> describeButtons(child, id));
    }

    /** Returns the handler of a URL that is private to the session. */
    static ElementRequestHandler serve(StreamingResponseBody content) {
        return (request, response, session, owner) -> {
            response.setHeader("Cache-Control", "no-store");
            try {

                response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
                content.writeTo(response.getOutputStream());
            } catch (EngineException.NotFound | EngineException.NotPermitted gone) {
                response.setStatus(HttpStatus.NOT_FOUND.value());
            } catch (EngineException unavailable) {
                response.setStatus(HttpStatus.SERVICE_UNAVAILABLE.value());
            }
        };
    }

    /** @param action gets the new item, and whether its file has been uploaded first */
    void onStore(BiConsumer<Envelope, Boolean> action) {
        onStore = action;
    }

    @ClientCallable
    private void create(String publicKey) {
        onCreate.accept(publicKey);
    }

    @ClientCallable
    private void store(String id, String register, String section, String summary, String sealedKey, boolean hasFile) {
        onStore.accept(new Envelope(id, register, section, summary, sealedKey), hasFile);
    }
}
