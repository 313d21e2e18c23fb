package org.chancery.engine.scenario;

import org.chancery.engine.spi.scenario.SentenceSyntax;
import org.chancery.engine.spi.scenario.SentenceWording;

/**
 * The sentences of the scenario language. They define the syntax of long-lived files, so they are not in the message
 * bundles. Each has English and Chinese templates, separated by {@code |}, with placeholders in the same order; a file
 * may mix languages. The first matching sentence wins.
 */
enum ScenarioSentence implements SentenceSyntax {
    USUAL("the usual application|the usual application for <service>", "常规申请|<事项> 的常规申请"),
    TIME("it is <date time>", "现在是 <日期 时间>"),
    DAYS("<number> days pass", "过了 <数目> 天"),
    HOURS("<number> hours pass", "过了 <数目> 小时"),
    MINUTES("<number> minutes pass", "过了 <数目> 分钟"),
    VERIFIED("the applicant is verified as <key>", "申请人已实名认证为 <键>"),
    UNVERIFIED("the applicant is not verified", "申请人未实名认证"),
    SUBMITS_USUAL("the applicant files as usual|the applicant files as usual but", "申请人照常申请|申请人照常申请，但"),
    SUBMITS("the applicant files|the applicant files for <service>", "申请人提出申请|申请人申请 <事项>"),
    ANSWERS_USUAL(
            "the applicant does <step> as usual|the applicant does <step> as usual but",
            "申请人照常办理 <环节>|申请人照常办理 <环节> ，但"),
    ANSWERS("the applicant does <step>", "申请人办理 <环节>"),
    PARTY_JOINS("party <party> joins", "当事人 <当事人> 加入办件"),
    PARTY_DOES("party <party> does <step>", "当事人 <当事人> 办理 <环节>"),
    DOES("<group> does <step>", "<部门> 办理 <环节>"),
    APPLICANT_ATTACHES("the applicant attaches <file> with <text>", "申请人上传 <文件> 内容为 <文字>"),
    ATTACHES("<group> attaches <file> with <text>", "<部门> 上传 <文件> 内容为 <文字>"),
    WORKS("a worker completes <step>", "外部系统完成 <环节>"),
    WORK_FAILS("a worker ends <step> with error <code>", "外部系统在 <环节> 报告错误 <代码>"),
    MESSAGE("message <text> arrives", "收到消息 <文字>"),
    PAUSES("<group> pauses the clock for <ground>", "<部门> 因 <事由> 暂停计时"),
    RESUMES("<group> resumes the clock", "<部门> 恢复计时"),
    EXTENDS("<group> extends the deadline", "<部门> 延长期限"),
    OPENED("continue with the opened case", "转到新立的办件"),
    BACK("back to case <number>", "回到第 <数目> 件"),

    APPLICATION_REJECTED("filing is refused at <field> with <code> if", "如下申请在 <字段> 因 <代码> 被退回"),
    STEP_REJECTED("<group>'s <step> is refused at <field> with <code> if", "<部门> 如下办理 <环节> 在 <字段> 因 <代码> 被退回"),
    WARNS(
            "<group>'s <step> warns of <fields>|<group>'s <step> has no warning",
            "<部门> 办理 <环节> 时被提示 <字段>|<部门> 办理 <环节> 时没有提示"),
    OPEN("open: <steps>|open:", "待办： <各环节>|没有待办"),
    REACHED("just reached: <steps>|just reached:", "刚刚到达： <各环节>|刚才没有到达任何环节"),
    PATH("in this order: <steps>", "先后经过： <各环节>"),
    OVERLAP("overlapping: <steps>", "同时办理： <各环节>"),
    HAPPENED("<step> happened <number> times|<step> happened <number> time", "<环节> 发生了 <数目> 次"),
    NEVER("<step> never happened", "<环节> 从未发生"),
    ROWS(
            "<decision> decided by row <rows>|<decision> decided by rows <rows>|<decision> decided by no row",
            "<决策> 命中规则 <各规则>|<决策> 未命中规则"),
    STATUS("status is <status>", "状态是 <状态>"),
    TITLE("titled <text>", "标题是 <文字>"),
    PROMISED("promised by <date time>", "承诺期限是 <日期 时间>"),
    STATUTORY("due by law <date time>", "法定期限是 <日期 时间>"),
    CLOCK("a clock runs", "正在计时"),
    NO_DEADLINE("no deadline runs", "没有期限"),
    FACT("fact <name> is <text>", "事实 <名称> 是 <文字>"),
    FACT_STARTS("fact <name> starts with <text>", "事实 <名称> 开头是 <文字>"),
    NO_FACT("no fact <name>", "没有事实 <名称>"),
    NOTIFIED(
            "the applicant is told <notice>|the applicant is told <notice>, by <date time>",
            "申请人被告知 <通知>|申请人被告知 <通知> 期限 <日期 时间>"),
    NOTICE("a notice says <text>", "通知中写有 <文字>"),
    NOT_RECORDED("the ledger records no <event>|the ledger records no <event> at <step>", "账本没有 <事件>|账本没有 <事件> 于 <环节>"),
    RECORDED("the ledger records <event>|the ledger records <event> at <step>", "账本记有 <事件>|账本记有 <事件> 于 <环节>"),
    ENDED("the case has ended", "办件已结束"),
    NOT_ENDED("the case goes on", "办件未结束");

    private final SentenceWording wording;

    ScenarioSentence(String english, String chinese) {
        this.wording = new SentenceWording(english, chinese);
    }

    @Override
    public SentenceWording wording() {
        return wording;
    }

    @Override
    public boolean isAction() {
        return compareTo(BACK) <= 0;
    }

    @Override
    public boolean takesValues() {
        return switch (this) {
            case USUAL, SUBMITS, SUBMITS_USUAL, ANSWERS, ANSWERS_USUAL, PARTY_DOES, DOES, WORKS, MESSAGE -> true;
            case APPLICATION_REJECTED, STEP_REJECTED -> true;
            default -> false;
        };
    }
}
