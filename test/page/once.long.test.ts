import { onSqlite } from '../support/page/stores.ts'
import { serve } from '../support/page/tab.real-time.ts'
import { ALL_SCENES, testOnce } from './once.real-time.ts'

testOnce(onSqlite, ALL_SCENES, serve)
