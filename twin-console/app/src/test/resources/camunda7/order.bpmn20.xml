<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:op="http://operaton.org/schema/1.0/bpmn"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:acme="urn:acme" targetNamespace="t">
  <process id="order" isExecutable="true" acme:owner="sales">
    <extensionElements>
      <acme:note>keep me</acme:note>
      <op:properties><op:property name="colour" value="red"/></op:properties>
      <op:executionListener event="start" class="com.acme.Audit"/>
    </extensionElements>
    <startEvent id="start" op:formKey="embedded:app:forms/order.html"/>
    <sequenceFlow id="f1" sourceRef="start" targetRef="price"/>
    <scriptTask id="price" scriptFormat="groovy">
      <script>execution.setVariable('total', execution.getVariable('count') * unitPrice);</script>
    </scriptTask>
    <sequenceFlow id="f2" sourceRef="price" targetRef="approve"/>
    <userTask id="approve" op:candidateGroups="sales, Management" op:dueDate="${dateTime().plusDays(2).toDate()}">
      <extensionElements>
        <op:formData><op:formField id="approved" label="Approved" type="boolean"/></op:formData>
      </extensionElements>
    </userTask>
    <sequenceFlow id="f3" sourceRef="approve" targetRef="choice"/>
    <exclusiveGateway id="choice" default="no"/>
    <sequenceFlow id="no" sourceRef="choice" targetRef="end"/>
    <sequenceFlow id="yes" sourceRef="choice" targetRef="ship">
      <conditionExpression xsi:type="tFormalExpression" language="javascript">approved === true</conditionExpression>
    </sequenceFlow>
    <serviceTask id="ship" op:delegateExpression="${shipOrder}">
      <standardLoopCharacteristics loopMaximum="5"><loopCondition>${!shipped}</loopCondition></standardLoopCharacteristics>
    </serviceTask>
    <sequenceFlow id="f4" sourceRef="ship" targetRef="end"/>
    <endEvent id="end"/>
  </process>
</definitions>
