// The styles of a lesson's text. Import them first, so that the inspector's styles override them.

import "../../../css/lesson.css";
import "../../../css/lesson-text.css";
import "../../../css/lesson-task.css";
import "../../../css/verdict.css";
import "./panels.css";
