/** The assignment form's choices: its lists' totals, and the buttons that select several items. */


for (const picker of document.querySelectorAll(".assignment-fields .picker")) {
  const boxes = [...picker.querySelectorAll("input")];
  const output = picker.querySelector("output");
  const showTotals = () => {
    const checked = boxes.filter((box) => box.checked);
    const sum = (key) => checked.reduce((total, box) => total + Number(box.dataset[key]), 0);
    output.textContent = output.dataset.text
      .replace("{count}", checked.length)
      .replace("{points}", sum("points"))
      .replace("{minutes}", sum("minutes"));
    if (!picker.matches(".for-tasks")) return;
    for (const row of document.querySelectorAll(".public-solutions li, .reused-tasks li")) {
      row.hidden = !checked.some((box) => box.value === row.dataset.task);
    }
  };
  for (const button of picker.querySelectorAll("[data-select]")) {
    button.addEventListener("click", () => {
      const names = button.dataset.select.split(" ");
      for (const box of boxes) box.checked = names.includes(box.value);
      showTotals();
    });
  }
  picker.addEventListener("change", showTotals);
  window.addEventListener("pageshow", showTotals);
  showTotals();
}
