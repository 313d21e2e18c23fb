class ShipOrder implements JavaDelegate {
    void execute(DelegateExecution execution) {
        execution.setVariable("shipped", post(execution.getVariable("address"), execution.getVariable("total")))
    }
}
