package org.chancery.features.accounts;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.api.model.ModelFiles;

/** A pack with the book {@code cash}, and one small process for each use of it. */
public final class CashPack {

    public static final String BOOK = "cash";
    public static final String BANK_ACCOUNT = "3000000000001";

    static final String DECLARATION = """
            {"id":"cash","type":"default","components":[],
             "book":{"currency":"CNY","custodian":"fin","readers":["police"],"overrideFreezes":["recover"],
               "bankAccount":{"number":"3000000000001","name":"Treasury"},
               "accounts":{"source":{"overdraft":"allow"},"payee":{"overdraft":"allow"},"pot":{"maxDebit":1000},
                           "line":{"overdraft":"flag"},"fees":{},"escrow":{"perCase":true}},
               "imports":["source > pot","source > line","pot > pot"]}}""";

    private static final String APPLICATION = """
            {"id":"apply","components":[
              {"type":"textfield","key":"key","properties":{"privacy":"public"}},
              {"type":"number","key":"sum","properties":{"privacy":"public"}},
              {"type":"number","key":"part","properties":{"privacy":"public"}},
              {"type":"textfield","key":"unit","properties":{"privacy":"public"}},
              {"type":"textfield","key":"note","properties":{"privacy":"public"}},
              {"type":"textfield","key":"name"},
              {"type":"textfield","key":"iban"},
              {"type":"number","key":"left","readonly":true,"properties":{"privacy":"public"}},
              {"type":"checkbox","key":"over","readonly":true,"properties":{"privacy":"public"}},
              {"type":"textfield","key":"error","readonly":true,"properties":{"privacy":"public"}}]}""";

    private static final String CATCH_ERRORS = """
            <subProcess id="%1$s-failed" triggeredByEvent="true">
              <startEvent id="%1$s-caught"><errorEventDefinition camunda:errorCodeVariable="error"/></startEvent>
              <sequenceFlow id="%1$s-refusal" sourceRef="%1$s-caught" targetRef="%1$s-refused"/><endEvent id="%1$s-refused"/>
            </subProcess>""";

    private static final String CALL_OFF = """
            <subProcess id="%1$s-off" triggeredByEvent="true">
              <startEvent id="%1$s-late"><timerEventDefinition><timeDuration>PT0S</timeDuration></timerEventDefinition></startEvent>
              <sequenceFlow id="%1$s-lapse" sourceRef="%1$s-late" targetRef="%1$s-lapsed"/><endEvent id="%1$s-lapsed"/>
            </subProcess>""";

    static final String SPEND = "transferMoney; bookName=cash; fromAccount=pot:key; toAccount=payee:key; amount=sum";
    static final String RESERVE = SPEND.replace("transferMoney", "reserveMoney");
    static final String COLLECT = "collectPayment; bookName=cash; toAccount=escrow; amount=sum";
    private static final String PAY =
            "sendPayment; bookName=cash; fromAccount=pot:key; amount=sum; payeeName=name; payeeAccount=iban";

    private CashPack() {}

    public static ModelFiles files() {
        return withProcesses(
                        process("spend", SPEND + "; currency=unit; transferPurpose=note"),
                        uncaught("spendOrFail", SPEND),
                        uncaught("twoLegs", SPEND, SPEND.replace("sum", "part")),
                        process("twoPots", SPEND, SPEND.replace(":key", ":unit")),
                        process("double", SPEND.replace("=sum", "=twice") + "; <twice=sum * 2"),
                        process("overspend", SPEND.replace("pot:", "line:") + "; flaggedIn=over"),
                        process(
                                "settle",
                                RESERVE,
                                "wait",
                                "settleReservation; earlierStep=settle-1; settledAmount=part"),
                        process(
                                "twice",
                                RESERVE,
                                "settleReservation; earlierStep=twice-1",
                                "settleReservation; earlierStep=twice-1"),
                        process("void", RESERVE, "wait", "voidReservation; earlierStep=void-1", "wait"),
                        process(
                                "reverse",
                                SPEND,
                                "wait",
                                "reverseTransfer; earlierStep=reverse-1",
                                "wait",
                                "reverseTransfer; earlierStep=reverse-1"),
                        process(
                                "freeze",
                                "freezeAccount; bookName=cash; account=pot:key",
                                "wait",
                                "unfreezeAccount; bookName=cash; account=pot:key"),
                        process(
                                "recover",
                                "readBalance; bookName=cash; account=pot:key; balanceIn=left",
                                SPEND.replace("=sum", "=left")),
                        process("deposit", COLLECT, "wait", "refundPayment; earlierStep=deposit-1"),
                        process("lapse", COLLECT).replace("</process>", CALL_OFF.formatted("lapse") + "</process>"),
                        process("keep", COLLECT),
                        uncaught("fee", COLLECT.replace("escrow", "fees"), SPEND),
                        process("pay", "wait", PAY),
                        process("payFirm", PAY.replace("=name", "=unit").replace("=iban", "=unit")),
                        process(
                                "fund",
                                "wait",
                                "transferMoney; bookName=cash; fromAccount=source; toAccount=pot:key; amount=sum"),
                        uncaught("confirmAndSpend", "awaitFinality", SPEND),
                        process("confirm", "awaitFinality", "wait"))
                .with(Map.of("cash.book", DECLARATION, "pack.json", "{\"process\":\"spend\"}"));
    }

    /**
     * Returns the pack {@code bond}, which has the latest format and a book of its own, and refunds without approval.
     */
    public static ModelFiles withDeclaredRefund() {
        String process = uncaught(
                        "bond",
                        COLLECT.replace("cash", "bonds").replace("=sum", "=twice") + "; <twice=5",
                        "refundPayment; earlierStep=bond-1; refundToPayer=true")
                .replaceFirst(" camunda:formRef=.*?/>", "/>")
                .replace(" isExecutable=", " name='Bond' isExecutable=");
        String book = DECLARATION.replace("\"cash\"", "\"bonds\"").replace(BANK_ACCOUNT, "DE89370400440532013000");
        return withProcesses(process)
                .with(Map.of("bonds.book", book, "pack.json", "{\"format\":2,\"process\":\"bond\"}"))
                .with(Map.of("bond_en.properties", "guide.fee=5 yuan", "bond_zh_CN.properties", "guide.fee=5 元"));
    }

    /** Returns a pack without a declaration. */
    static ModelFiles withProcesses(String... processes) {
        String bpmn = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                  xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">%s</definitions>""";
        return ModelFiles.of(Map.of(
                "cash.bpmn",
                bpmn.formatted(String.join("\n", processes)),
                "apply.form",
                APPLICATION,
                "wait.form",
                "{\"id\":\"wait\",\"components\":[]}"));
    }

    /** Returns a process that stores the code of any BPMN error in the field {@code error}. */
    static String process(String key, String... steps) {
        return uncaught(key, steps).replace("</process>", CATCH_ERRORS.formatted(key) + "</process>");
    }

    /** @param steps each is {@code wait}, or a template with its properties and {@code <input=FEEL}, separated by semicolons */
    static String uncaught(String key, String... steps) {
        StringBuilder xml = new StringBuilder("""
                <process id="%1$s" isExecutable="true"><extensionElements><camunda:properties>
                  <camunda:property name="publicFacts" value="key, sum, part, unit, left, twice"/></camunda:properties></extensionElements>
                <startEvent id="%1$s-0" camunda:formRef="apply" camunda:formRefBinding="deployment"/>""".formatted(key));
        for (int i = 1; i <= steps.length + 1; i++) {
            xml.append("<sequenceFlow id='%1$s-to-%3$d' sourceRef='%1$s-%2$d' targetRef='%1$s-%3$d'/>"
                            .formatted(key, i - 1, i))
                    .append(
                            i > steps.length
                                    ? "<endEvent id='%s-%d'/>".formatted(key, i)
                                    : task(key + "-" + i, steps[i - 1]));
        }
        return xml + "</process>";
    }

    static String task(String id, String step) {
        if (step.equals("wait")) {
            return "<userTask id='%s' camunda:candidateGroups='fin' camunda:formRef='wait' camunda:formRefBinding='deployment'/>"
                    .formatted(id);
        }
        List<String> parts = List.of(step.split("; "));
        String properties = parts.stream()
                .filter(part -> part.matches("\\w+=.*"))
                .map(property -> property.replaceFirst("(\\w+)=(.*)", "<camunda:property name='$1' value='$2'/>"))
                .collect(Collectors.joining("", "<camunda:properties>", "</camunda:properties>"));
        String input = parts.getLast().startsWith("<")
                ? parts.getLast()
                        .replaceFirst(
                                "<(\\w+)=(.*)",
                                "<camunda:inputOutput><camunda:inputParameter name='$1'><camunda:script scriptFormat='feel'>$2</camunda:script></camunda:inputParameter></camunda:inputOutput>")
                : "";
        return "<serviceTask id='%s' camunda:delegateExpression='${%s}'><extensionElements>%s</extensionElements></serviceTask>"
                .formatted(id, parts.getFirst(), properties + input);
    }
}
